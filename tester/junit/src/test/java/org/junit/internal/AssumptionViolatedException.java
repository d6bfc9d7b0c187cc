package org.junit.internal;

/** Stands in for JUnit 4's failed assumption, which Jupiter looks up by this name. */
public final class AssumptionViolatedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public AssumptionViolatedException(String message) {
    super(message);
  }
}
