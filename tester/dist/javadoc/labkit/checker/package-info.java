/** Specifies what a service may return: your own model, or the operations of Lab 4. */
package labkit.checker;
