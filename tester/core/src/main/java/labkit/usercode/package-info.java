/**
 * Tells the user's code from the kit's, and describes its classes, stack frames and objects.
 *
 * <p>Start with {@link labkit.usercode.CodeOrigin} and {@link labkit.usercode.UserCode}.
 */
@NullMarked
package labkit.usercode;

import org.jspecify.annotations.NullMarked;
