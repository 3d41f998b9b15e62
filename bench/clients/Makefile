# Builds the clients for ./run. 'make -j2 -C bench/clients lint' checks Python, TypeScript and Go; ./verify checks Java and shell.
OUT := ../../target/clients
PIP := python3 -m pip install -q --disable-pip-version-check --no-compile --upgrade --target

.DELETE_ON_ERROR:
.PHONY: lint lint-python lint-go kept new visitor reader new-reader python node go java
lint: lint-go node lint-python
python go java: %: $(OUT)/%
node: $(OUT)/clients.js

lint-python: python $(OUT)/linters
	$(OUT)/linters/bin/ruff check --no-cache --line-length 140 --target-version py311 --select E,F,I,B,UP,C90 .
	PYTHONPATH=$(OUT)/linters:$(OUT)/python python3 -m mypy --strict --cache-dir $(OUT)/mypy .

# go vet has to compile go-redis, which takes a minute, so it runs only with the build.
lint-go:
	test -z "$$(gofmt -l .)"

$(OUT)/linters:
	$(PIP) $@ ruff==0.17.8 mypy==2.5.0

$(OUT)/python: requirements.txt
	$(PIP) $@ -r $<

$(OUT)/node_modules: package.json package-lock.json
	mkdir -p $(OUT)
	cp $^ $(OUT)
	cd $(OUT) && npm ci --ignore-scripts --no-audit --no-fund --omit=optional

$(OUT)/clients.js: clients.ts tsconfig.json $(OUT)/node_modules
	cp clients.ts tsconfig.json $(OUT)
	$(OUT)/node_modules/.bin/tsc -p $(OUT)

$(OUT)/go: clients.go go.mod
	go vet .
	go build -buildvcs=false -o $@ .

$(OUT)/jars: pom.xml
	rm -rf $@
	mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=$@

$(OUT)/java: Clients.java $(OUT)/jars
	javac -cp '$(OUT)/jars/*' -d $@ $<
	touch $@
