# Builds the clients for ./run. 'make -j2 -C bench/clients lint' checks Python, TypeScript, Go, Ruby and PHP; ./verify checks Java and shell.
OUT := ../../target/clients
PIP := python3 -m pip install -q --disable-pip-version-check --no-compile --upgrade --target

.DELETE_ON_ERROR:
.PHONY: lint lint-python lint-go lint-ruby lint-php kept new visitor reader new-reader python node go java
.PHONY: celery rq django channels sidekiq php spring redisson
lint: lint-go lint-ruby lint-php node lint-python
python go java: %: $(OUT)/%
node: $(OUT)/clients.js
celery rq django channels: $(OUT)/frameworks
spring redisson: java

lint-python: python $(OUT)/linters
	$(OUT)/linters/bin/ruff check --no-cache --line-length 140 --target-version py315 --select E,F,I,B,UP,C90 .
	PYTHONPATH=$(OUT)/linters:$(OUT)/python python3 -m mypy --strict --cache-dir $(OUT)/mypy .

# go vet has to compile go-redis, which takes a minute, so it runs only with the build.
lint-go:
	test -z "$$(gofmt -l .)"

lint-ruby:
	rubocop --cache false --enable-pending-cops --format quiet jobs.rb

lint-php:
	php -l clients.php
	phpcs --standard=PSR12 clients.php

$(OUT)/linters:
	$(PIP) $@ ruff==0.17.8 mypy==2.5.0

$(OUT)/python: requirements.txt
	$(PIP) $@ -r $<

$(OUT)/frameworks: frameworks.txt requirements.txt
	$(PIP) $@ -r $<

# TypeScript brings its compiler as an optional dependency, so these must not be omitted.
$(OUT)/node_modules: package.json package-lock.json
	mkdir -p $(OUT)
	cp $^ $(OUT)
	cd $(OUT) && npm ci --ignore-scripts --no-audit --no-fund

$(OUT)/clients.js: clients.ts tsconfig.json $(OUT)/node_modules
	cp clients.ts tsconfig.json $(OUT)
	$(OUT)/node_modules/.bin/tsc -p $(OUT)

$(OUT)/go: clients.go go.mod
	go vet .
	go build -buildvcs=false -o $@ .

$(OUT)/jars: pom.xml
	rm -rf $@
	mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=$@

$(OUT)/java: Clients.java Frameworks.java $(OUT)/jars
	javac --release 25 -Xlint:all,-classfile,-path -Werror -proc:none -cp '$(OUT)/jars/*' -d $@ $(filter %.java,$^)
	touch $@
