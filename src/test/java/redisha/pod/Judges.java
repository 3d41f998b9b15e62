package redisha.pod;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The scripts whose checks a subclass of {@link ScriptChecks} tests. {@link DisabledChecksTest} tries every check in them. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface Judges {
    /** Paths below templates/scripts. */
    String[] value();
}
