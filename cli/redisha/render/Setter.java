package redisha.render;

import freemarker.core.Environment;
import freemarker.template.AdapterTemplateModel;
import freemarker.template.TemplateDirectiveBody;
import freemarker.template.TemplateDirectiveModel;
import freemarker.template.TemplateModel;
import freemarker.template.TemplateModelException;
import freemarker.template.utility.DeepUnwrap;
import java.util.Map;

/** The directives with which a template changes a map of its model. In the chart, each becomes Helm's {@code set}. */
enum Setter implements TemplateDirectiveModel {
    /** {@code <@derive a=1 b=2/>} sets members of {@code release}, or of the map that {@code into} names. */
    DERIVE,

    /** {@code <@put into=map key=k value=v/>} sets an entry whose key is calculated. */
    PUT;

    @Override
    @SuppressWarnings({"rawtypes", "unchecked"})
    public void execute(
            Environment environment, Map parameters, TemplateModel[] loopVariables, TemplateDirectiveBody body)
            throws TemplateModelException {
        Map<String, TemplateModel> given = parameters;
        TemplateModel into = given.containsKey("into") ? given.get("into") : environment.getVariable("release");
        if (!(into instanceof AdapterTemplateModel adapter
                && adapter.getAdaptedObject(Map.class) instanceof Map target)) {
            throw new TemplateModelException("'into' must be a map that is part of the model already");
        }
        if (this == PUT) {
            target.put(plain(given, "key"), plain(given, "value"));
            return;
        }
        for (String name : given.keySet()) {
            if (!name.equals("into")) {
                target.put(name, plain(given, name));
            }
        }
    }

    private static Object plain(Map<String, TemplateModel> given, String name) throws TemplateModelException {
        if (given.get(name) == null) {
            throw new TemplateModelException("'" + name + "' has no value");
        }
        return DeepUnwrap.unwrap(given.get(name));
    }
}
