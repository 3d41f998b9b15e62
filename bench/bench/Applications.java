package bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Ordinary applications without Redis, of five objects each. No two are alike, and the same number gives the same bytes. */
final class Applications {
    private static final List<String> WORDS =
            List.of("orders", "billing", "search", "media", "queue", "carts", "mail", "audit", "login", "stock");

    private static final String OBJECTS =
            """
            apiVersion: v1
            kind: ServiceAccount
            metadata:
              name: $name
              namespace: $namespace
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: $name
              namespace: $namespace
            data:
              application.properties: |
            $properties
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: $name
              namespace: $namespace
              labels:
                app.kubernetes.io/name: $name
            spec:
              replicas: $replicas
              selector:
                matchLabels:
                  app.kubernetes.io/name: $name
              template:
                metadata:
                  labels:
                    app.kubernetes.io/name: $name
                spec:
                  serviceAccountName: $name
                  containers:
                    - name: app
                      image: registry.example.com/$name:$version
                      ports:
                        - name: http
                          containerPort: $port
                      env:
            $variables
                      readinessProbe:
                        httpGet:
                          path: /ready
                          port: http
                      resources:
                        requests:
                          cpu: $cpu
                          memory: $memory
                        limits:
                          memory: $memory
                      volumeMounts:
                        - name: config
                          mountPath: /etc/$name
                  volumes:
                    - name: config
                      configMap:
                        name: $name
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: $name
              namespace: $namespace
            spec:
              selector:
                app.kubernetes.io/name: $name
              ports:
                - name: http
                  port: 80
                  targetPort: http
            ---
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata:
              name: $name
              namespace: $namespace
            spec:
              rules:
                - host: $name.example.com
                  http:
                    paths:
                      - path: /
                        pathType: Prefix
                        backend:
                          service:
                            name: $name
                            port:
                              name: http
            """;

    private Applications() {}

    /**
     * Writes one file per application.
     *
     * @param args the folder, how many applications
     */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        for (int number = 0; number < Integer.parseInt(args[1]); number++) {
            Files.writeString(folder.resolve("application-" + number + ".yaml"), objects(number));
        }
    }

    private static String objects(int number) {
        Random random = new Random(number);
        return OBJECTS.replace("$namespace", "team-" + number / 15)
                .replace("$name", word(random) + "-" + word(random) + "-" + number)
                .replace("$replicas", String.valueOf(2 + random.nextInt(5)))
                .replace("$version", "1." + random.nextInt(100))
                .replace("$port", String.valueOf(8000 + random.nextInt(1000)))
                .replace("$cpu", 10 + random.nextInt(500) + "m")
                .replace("$memory", 64 + random.nextInt(1000) + "Mi")
                .replace("$properties\n", lines(random, "    %s.%d=%s\n"))
                .replace("$variables\n", lines(random, "            - name: %S_%d\n              value: v%s\n"));
    }

    /** @param format takes a word, the number of the line and a random text */
    private static String lines(Random random, String format) {
        StringBuilder lines = new StringBuilder();
        for (int line = 3 + random.nextInt(20); line > 0; line--) {
            lines.append(String.format(format, word(random), line, Long.toHexString(random.nextLong())));
        }
        return lines.toString();
    }

    private static String word(Random random) {
        return WORDS.get(random.nextInt(WORDS.size()));
    }
}
