package redisha.validate.schema;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A value that matches none of several alternatives ({@code anyOf}, {@code oneOf}) gets the errors of all of them. Only
 * the errors of the alternative that the user probably meant are useful.
 */
final class Alternatives {
    private static final Set<String> CHOICES = Set.of("anyOf", "oneOf");
    private static final Set<String> NAMED_STEPS = Set.of("properties", "patternProperties");
    private static final Set<String> STEPS = Set.of("additionalProperties", "additionalItems", "items", "contains");
    private static final Set<String> NUMBERED = Set.of("allOf", "anyOf", "oneOf", "dependencies");

    /** A value that was checked against alternatives: the paths to the keyword and to the value. */
    private record Choice(List<Object> evaluation, List<Object> instance) {}

    /** One error, or those of one alternative, for each choice that failed. */
    static List<SchemaError> reduced(List<SchemaError> errors) {
        return reduced(errors, 0);
    }

    private static List<SchemaError> reduced(List<SchemaError> errors, int from) {
        List<SchemaError> reduced = new ArrayList<>();
        Map<Choice, List<SchemaError>> choices = new LinkedHashMap<>();
        for (SchemaError error : errors) {
            Choice choice = choice(error, from);
            if (choice == null) {
                reduced.add(error);
            } else {
                choices.computeIfAbsent(choice, key -> new ArrayList<>()).add(error);
            }
        }
        choices.forEach((choice, members) -> reduced.addAll(meant(choice, members)));
        // The choice itself is an error as well; alone it means that the value matches several alternatives.
        reduced.removeIf(error -> CHOICES.contains(error.keyword())
                && choices.containsKey(new Choice(error.evaluation(), error.instance())));
        return reduced;
    }

    private static List<SchemaError> meant(Choice choice, List<SchemaError> members) {
        int depth = choice.evaluation().size();
        Map<Object, List<SchemaError>> branches = new LinkedHashMap<>();
        members.forEach(error -> branches.computeIfAbsent(error.evaluation().get(depth), key -> new ArrayList<>())
                .add(error));
        return branches.values().stream()
                .filter(branch -> branch.stream().noneMatch(error -> wrongKind(error, choice)))
                .min(Comparator.comparingInt(List::size))
                .map(branch -> reduced(branch, depth + 1))
                .orElseGet(() -> List.of(allKinds(members, choice)));
    }

    private static boolean wrongKind(SchemaError error, Choice choice) {
        return error.keyword().equals("type") && error.instance().equals(choice.instance());
    }

    private static SchemaError allKinds(List<SchemaError> members, Choice choice) {
        ArrayNode types = JsonNodeFactory.instance.arrayNode();
        SchemaError first = null;
        for (SchemaError error : members) {
            if (wrongKind(error, choice)) {
                first = first == null ? error : first;
                JsonNode demand = error.demand();
                (demand.isArray() ? demand : List.of(demand)).forEach(type -> types.add(type));
            }
        }
        return first.withTypes(types);
    }

    /** The first choice on the path to an error, after the given number of steps through the schema. */
    private static Choice choice(SchemaError error, int from) {
        List<Object> path = error.evaluation();
        int instanceSteps = 0;
        for (int i = 0; i < path.size() - 1; i++) {
            String keyword = path.get(i).toString();
            if (i >= from && CHOICES.contains(keyword) && path.get(i + 1) instanceof Integer) {
                return new Choice(path.subList(0, i + 1), error.instance().subList(0, instanceSteps));
            }
            if (NAMED_STEPS.contains(keyword)) {
                instanceSteps++;
                i++;
            } else if (STEPS.contains(keyword)) {
                instanceSteps++;
                i += path.get(i + 1) instanceof Integer ? 1 : 0;
            } else if (NUMBERED.contains(keyword)) {
                i++;
            }
        }
        return null;
    }
}
