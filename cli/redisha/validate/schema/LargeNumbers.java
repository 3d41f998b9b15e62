package redisha.validate.schema;

import java.io.Serial;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NumericNode;

/**
 * Makes the nodes that the validator gets. To compare a number such as {@code 1e300} with a limit, json-schema-validator 3.0.9
 * converts it to a long, which Jackson refuses. It compares exactly only if the node calls itself a big integer.
 */
final class LargeNumbers extends JsonNodeFactory {
    @Serial
    private static final long serialVersionUID = 1;

    private static final double BEYOND_LONG = 0x1p63;

    @Override
    public NumericNode numberNode(double number) {
        return Math.abs(number) < BEYOND_LONG ? super.numberNode(number) : new Large(number);
    }

    private static final class Large extends DoubleNode {
        @Serial
        private static final long serialVersionUID = 1;

        Large(double number) {
            super(number);
        }

        @Override
        public boolean isBigInteger() {
            return true;
        }
    }
}
