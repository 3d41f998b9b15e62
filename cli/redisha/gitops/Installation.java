package redisha.gitops;

import redisha.repository.GoTemplate;

/**
 * How a release is installed.
 *
 * @param name of the release; empty if the declaration has none
 * @param namespace empty if the declaration has none
 * @param destination the cluster or environment, if the declaration names one
 * @param valuesCommand prints the finished values; empty if the tool has no such command
 * @param objectsCommand prints the finished objects
 */
public record Installation(
        Tool tool, String name, String namespace, String destination, String valuesCommand, String objectsCommand) {
    Installation(Tool tool, String name, String namespace, String valuesCommand, String objectsCommand) {
        this(tool, name, namespace, "", valuesCommand, objectsCommand);
    }

    /** For a tool that leaves its work to Helm, which stores the release in this namespace. */
    static Installation byHelm(Tool tool, String name, String namespace, String storage) {
        String release = release(name, storage);
        return new Installation(
                tool, name, namespace, "helm get values " + release + " -o yaml", "helm get manifest " + release);
    }

    /** A name and a namespace as arguments. */
    static String release(String name, String namespace) {
        return word(name, "NAME") + " -n " + word(namespace, "NAMESPACE");
    }

    /** A text as one word of a command, or a word for the user to replace if the text is not known. */
    static String word(String text, String unknown) {
        if (text.isEmpty() || GoTemplate.hasMark(text) || text.matches("(?s).*[{$`\"'\\\\\\n].*")) {
            return unknown;
        }
        return text.matches("[\\w./-]+") ? text : '"' + text + '"';
    }

    Installation withValuesCommand(String command) {
        return new Installation(tool, name, namespace, destination, command, objectsCommand);
    }

    Installation withDestination(String other) {
        return new Installation(tool, name, namespace, other, valuesCommand, objectsCommand);
    }

    /** The values of a parent chart are not those of redisha, so no command prints these. */
    Installation ofSubchart() {
        return withValuesCommand("");
    }

    /** A plain pipe would pass if the command fails, since empty values are valid. An input without objects is not. */
    static String checkOfValues(String command) {
        return "values=$(" + command + ") && printf %s \"$values\" | redisha validate -f -";
    }

    /** The command line that checks the release whole. */
    String check(boolean valuesSuffice) {
        return valuesSuffice && !valuesCommand.isEmpty()
                ? checkOfValues(valuesCommand)
                : objectsCommand + " | redisha validate -";
    }
}
