/**
 * Small programs with a data race ({@code Racy...}), and similar ones without ({@code Ordered...}),
 * for testing the race detector. Each public method is a program or returns a map of programs, and
 * is called on a new instance.
 */
package simulated.races;
