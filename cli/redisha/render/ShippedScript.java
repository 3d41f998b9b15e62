package redisha.render;

/**
 * A script as pods get it. Helm stores the manifests of all subcharts in one Secret of at most 1 MiB, and comments would take a
 * fifth of their share. So only the heading stays. Other comments become empty lines, which keeps the line numbers in errors true.
 */
public final class ShippedScript {
    private ShippedScript() {}

    /** @param path below {@code templates/} */
    public static String of(String path) {
        String comment = path.endsWith(".lua") ? "--" : "#";
        StringBuilder shipped = new StringBuilder();
        boolean isHeading = true;
        for (String line : Templates.source(path).split("\n")) {
            String text = line.stripLeading();
            isHeading &= text.startsWith(comment);
            if (isHeading || !text.startsWith(comment) || text.startsWith("# shellcheck ")) {
                shipped.append(line);
            }
            shipped.append('\n');
        }
        return shipped.toString();
    }
}
