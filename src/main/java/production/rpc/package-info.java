/** The contract of Lab 6, {@link production.rpc.ProductionRsm}. See docs/lab6.md. */
@NullMarked
package production.rpc;

import org.jspecify.annotations.NullMarked;
