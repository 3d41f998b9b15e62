package redisha.report;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.capacity.Question;
import redisha.finding.Finding;
import redisha.validate.ValidationReport;

/**
 * JUnit XML as CI servers open it. Only what fails the command is a failure. An object is a test case, with its other
 * findings as output; so is each answer about capacity, which is skipped when the question is not required.
 */
final class Junit {

    /**
     * @param problems none when it passed
     * @param output what else there is to say
     */
    private record TestCase(String name, boolean required, List<Problem> problems, String output) {
        boolean fails() {
            return required && !problems.isEmpty();
        }

        boolean isSkipped() {
            return !required && !problems.isEmpty();
        }
    }

    /** @param type what CI servers group failures by */
    private record Problem(String type, String message, String text) {}

    static String findings(ValidationReport report, ValidationReport failing) {
        return suite("validate", cases(report, failing));
    }

    static String capacity(CapacityReport report) {
        return suite("capacity", cases(report));
    }

    static String both(ValidationReport findings, ValidationReport failing, Optional<CapacityReport> capacity) {
        List<TestCase> cases = new ArrayList<>(cases(findings, failing));
        capacity.ifPresent(report -> cases.addAll(cases(report)));
        return suite("check", cases);
    }

    private static List<TestCase> cases(ValidationReport report, ValidationReport failing) {
        Set<Finding> fail = new HashSet<>(failing.findings());
        Map<String, List<Finding>> byObject = FindingsText.byObject(report);
        if (byObject.isEmpty()) {
            return List.of(new TestCase(report.objects().size() + " objects", true, List.of(), ""));
        }
        List<TestCase> cases = new ArrayList<>();
        byObject.forEach((object, findings) -> cases.add(new TestCase(
                object,
                true,
                findings.stream()
                        .filter(fail::contains)
                        .map(each ->
                                new Problem(each.rule(), each.subjectAndProblem(), each.where() + "\n" + each.hint()))
                        .toList(),
                findings.stream()
                        .filter(each -> !fail.contains(each))
                        .map(Finding::text)
                        .collect(Collectors.joining("\n")))));
        return cases;
    }

    private static List<TestCase> cases(CapacityReport report) {
        return report.answers().stream()
                .map(answer -> {
                    boolean required = report.required().contains(answer.question());
                    Problem problem = new Problem(
                            "capacity/" + answer.question(),
                            answer.question().answer(answer.verdict()) + (required ? "" : " (not required)"),
                            String.join("\n", answer.reasons()));
                    return new TestCase(
                            answer.question() + ": " + answer.subject(),
                            required,
                            answer.fits() ? List.of() : List.of(problem),
                            answer.question() == Question.install ? String.join("\n", report.notJudged()) : "");
                })
                .toList();
    }

    private static String suite(String command, List<TestCase> cases) {
        return Xml.document(xml -> xml.element(
                "testsuites",
                () -> xml.element(
                        "testsuite",
                        () -> cases.forEach(each -> write(xml, command, each)),
                        "name",
                        "redisha " + command,
                        "tests",
                        cases.size(),
                        "failures",
                        cases.stream().filter(TestCase::fails).count(),
                        "errors",
                        0,
                        "skipped",
                        cases.stream().filter(TestCase::isSkipped).count())));
    }

    private static void write(Xml xml, String command, TestCase testCase) {
        xml.element(
                "testcase",
                () -> {
                    for (Problem problem : testCase.problems()) {
                        if (testCase.required()) {
                            xml.element(
                                    "failure", problem.text(), "type", problem.type(), "message", problem.message());
                        } else {
                            xml.element("skipped", problem.text(), "message", problem.message());
                        }
                    }
                    if (!testCase.output().isEmpty()) {
                        xml.element("system-out", testCase.output());
                    }
                },
                "classname",
                "redisha." + command,
                "name",
                testCase.name());
    }
}
