package redisha.support;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * When a test fails, copies the files {@code *.log} from its temporary folders to {@code target/failures}, and names the
 * place in the failure. JUnit applies it to every test: see {@code junit-platform.properties}.
 */
public final class KeptLogs implements InvocationInterceptor {
    private static final Path FAILURES = Path.of("target/failures").toAbsolutePath();

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        try {
            test.proceed();
        } catch (Exception | AssertionError failure) {
            String name = context.getRequiredTestClass().getSimpleName() + "."
                    + call.getExecutable().getName();
            throw withLogs(failure, temporaryFolders(call), FAILURES.resolve(name));
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(test, call, context);
    }

    /** The failure to report. Each failure gets a new folder below {@code parent}. */
    static Throwable withLogs(Throwable failure, List<Path> folders, Path parent) {
        if (folders.stream().flatMap(folder -> logs(folder.toFile())).findAny().isEmpty()) {
            return failure;
        }
        try {
            Path kept = Files.createTempDirectory(Files.createDirectories(parent), "");
            for (Path folder : folders) {
                copyLogs(folder, folders.size() == 1 ? kept : kept.resolve(folder.getFileName()));
            }
            return new AssertionError(failure + "\nThe logs of the servers are in " + kept, failure);
        } catch (IOException e) {
            failure.addSuppressed(e);
            return failure;
        }
    }

    private static void copyLogs(Path from, Path to) throws IOException {
        for (Path log : logs(from.toFile()).toList()) {
            Path copy = to.resolve(from.relativize(log));
            Files.createDirectories(copy.getParent());
            Files.copy(log, copy);
        }
    }

    /** Unlike {@code Files.walk}, this bears that running servers delete files meanwhile. */
    private static Stream<Path> logs(File file) {
        if (Files.isSymbolicLink(file.toPath())) {
            return Stream.empty();
        }
        File[] children = file.listFiles();
        if (children != null) {
            return Stream.of(children).flatMap(KeptLogs::logs);
        }
        return file.getName().endsWith(".log") ? Stream.of(file.toPath()) : Stream.empty();
    }

    private static List<Path> temporaryFolders(ReflectiveInvocationContext<Method> call) {
        List<Path> folders = new ArrayList<>(
                AnnotationSupport.findAnnotatedFieldValues(call.getTargetClass(), TempDir.class, Path.class));
        folders.addAll(
                AnnotationSupport.findAnnotatedFieldValues(call.getTarget().orElseThrow(), TempDir.class, Path.class));
        for (int i = 0; i < call.getArguments().size(); i++) {
            if (call.getExecutable().getParameters()[i].isAnnotationPresent(TempDir.class)
                    && call.getArguments().get(i) instanceof Path folder) {
                folders.add(folder);
            }
        }
        return folders;
    }
}
