package redisha.command;

import static redisha.command.Options.argument;

import redisha.validate.rule.RuleText;

/** {@code redisha rules}: what {@code redisha validate} checks beyond the schemas. */
final class RulesCommand extends Command {
    private String rule;

    RulesCommand(Environment environment) {
        super(environment, "", "  redisha rules", "  redisha rules service-selects-nothing");
        add(argument(String.class, given -> rule = given)
                .paramLabel("RULE")
                .arity("0..1")
                .description("The rule to explain, with or without its group, such as ha/."));
    }

    @Override
    public Integer call() {
        print(rule == null ? RuleText.table() : RuleText.page(rule));
        return ExitCode.FINE;
    }
}
