package redisha.render;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Turns plain maps into the records that describe them. A member that only one of the two has is a bug of ours. */
final class Records {
    private Records() {}

    static <T extends Record> T of(Class<T> type, Map<?, ?> members) {
        return type.cast(value(type, members));
    }

    private static Object value(Type type, Object plain) {
        if (plain instanceof Number number && (type == int.class || type == Integer.class)) {
            return number.intValue();
        }
        if (plain instanceof Map<?, ?> members && type instanceof Class<?> owner && owner.isRecord()) {
            return record(owner, members);
        }
        if (plain instanceof List<?> items && type instanceof ParameterizedType list) {
            List<Object> converted = new ArrayList<>();
            for (Object item : items) {
                converted.add(value(list.getActualTypeArguments()[0], item));
            }
            return converted;
        }
        return plain;
    }

    private static Object record(Class<?> type, Map<?, ?> members) {
        Set<Object> unknown = new HashSet<>(members.keySet());
        List<Object> arguments = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            unknown.remove(component.getName());
            Object member = members.get(component.getName());
            if (member == null && component.getType().isPrimitive()) {
                throw new IllegalStateException("nothing sets " + type.getSimpleName() + "." + component.getName());
            }
            arguments.add(value(component.getGenericType(), member));
        }
        if (!unknown.isEmpty()) {
            throw new IllegalStateException("the record " + type.getSimpleName() + " has no member " + unknown);
        }
        try {
            return type.getDeclaredConstructors()[0].newInstance(arguments.toArray());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException("a member of " + type.getSimpleName() + " has another type", e);
        }
    }
}
