/**
 * The helpers of Lab 6's tests. Start with {@link labkit.labs.production.ProductionCluster}. They
 * use only the kit's stable API, and never look inside Raft's messages.
 */
@NullMarked
package labkit.labs.production;

import org.jspecify.annotations.NullMarked;
