package redisha.render;

/**
 * A script as pods get it. Helm stores the manifests of all subcharts in one Secret of at most 1 MiB, and comments would take a
 * large part of their share. So the first comment only names the source file. The others become empty lines, which keeps
 * the line numbers in errors true.
 */
public final class ShippedScript {
    private ShippedScript() {}

    /** @param path below {@code templates/} */
    public static String of(String path) {
        String comment = path.endsWith(".lua") ? "--" : "#";
        StringBuilder shipped = new StringBuilder();
        boolean hasHeading = false;
        for (String line : Templates.source(path).split("\n")) {
            String text = line.stripLeading();
            if (!text.startsWith(comment) || line.equals("#!/bin/sh") || text.startsWith("# shellcheck ")) {
                shipped.append(line);
            } else if (!hasHeading) {
                shipped.append(comment).append(heading(path));
                hasHeading = true;
            }
            shipped.append('\n');
        }
        return shipped.toString();
    }

    /** {@code validate} knows a script of redisha by these words. It would take a slash before the name for a call of that file. */
    private static String heading(String path) {
        int slash = path.lastIndexOf('/');
        return " " + path.substring(slash + 1) + " in redisha's templates/" + path.substring(0, slash)
                + " has the comments.";
    }
}
