package redisha.chart.translate;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import redisha.values.Key;

/**
 * What is known about the type of an expression, from the schema of the values or the records of the model. FreeMarker decides
 * at run time what {@code +} means and whether a value needs quotes; a Go template has to say it.
 *
 * @param optional whether the values may lack it
 * @param below the shape of a member by its name, or of any item for the empty name; null for a member that a record lacks
 */
record Shape(Kind kind, boolean optional, Function<String, Shape> below) {
    enum Kind {
        TEXT,
        /** Text that is written without escaping. */
        RAW,
        NUMBER,
        BOOLEAN,
        /** Any value, of which only counts whether it is empty. */
        CONDITION,
        LIST,
        MAP,
        UNKNOWN
    }

    private static final Map<String, Kind> IN_SCHEMA = Map.of(
            "string",
            Kind.TEXT,
            "integer",
            Kind.NUMBER,
            "boolean",
            Kind.BOOLEAN,
            "array",
            Kind.LIST,
            "object",
            Kind.MAP);

    private static final Map<Type, Kind> IN_JAVA = Map.of(
            String.class, Kind.TEXT, int.class, Kind.NUMBER, Integer.class, Kind.NUMBER, boolean.class, Kind.BOOLEAN);

    static Shape of(Kind kind) {
        return new Shape(kind, false, name -> of(Kind.UNKNOWN));
    }

    /** A list or map whose items are all alike. */
    static Shape of(Kind kind, Shape items) {
        return new Shape(kind, false, name -> items);
    }

    static Shape of(Key key) {
        if (key == null) {
            return of(Kind.UNKNOWN);
        }
        List<String> types =
                key.types().stream().filter(type -> !type.equals("null")).toList();
        Kind kind = types.size() == 1 ? IN_SCHEMA.getOrDefault(types.get(0), Kind.UNKNOWN) : Kind.UNKNOWN;
        return new Shape(kind, key.removable(), name -> of(kind == Kind.LIST ? key.items() : key.below(name)));
    }

    static Shape of(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return of(arguments.length == 1 ? Kind.LIST : Kind.MAP, of(arguments[arguments.length - 1]));
        }
        if (type instanceof Class<?> owner && owner.isRecord()) {
            return new Shape(Kind.MAP, false, name -> member(owner, name));
        }
        return of(IN_JAVA.getOrDefault(type, Kind.UNKNOWN));
    }

    private static Shape member(Class<?> owner, String name) {
        return Arrays.stream(owner.getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .map(method -> of(method.getGenericReturnType()))
                .orElse(name.isEmpty() ? of(Kind.UNKNOWN) : null);
    }

    Shape item() {
        return below.apply("");
    }
}
