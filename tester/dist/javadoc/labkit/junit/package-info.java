/** Runs simulated tests in any JUnit project; see docs/authors/simulated-test.md. */
package labkit.junit;
