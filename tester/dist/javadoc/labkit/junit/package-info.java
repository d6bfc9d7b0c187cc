/** Runs simulated tests in any JUnit project; see docs/simulated-test.md. */
package labkit.junit;
