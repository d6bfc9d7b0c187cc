/**
 * What publishing needs from git: staging a tree, asking what students already have, and telling
 * whether a checkout of the kit is behind.
 *
 * <p>Start with {@link labkit.handout.git.Staging}, {@link labkit.handout.git.Remotes} and {@link
 * labkit.handout.git.KitCheckout}. Only {@code labkit.handout} calls this package.
 */
@NullMarked
package labkit.handout.git;

import org.jspecify.annotations.NullMarked;
