/**
 * Small programs with a data race ({@code Racy...}), and those that look as if they had one ({@code
 * Ordered...}): each public method is one, or returns a table of them, and is called on a new
 * object. For the tests of {@link labkit.simulator.hooks}.
 */
package simulated.races;
