package labkit.simulator;

import labkit.usercode.UserCode;

/** Thrown when the code under test calls something that cannot be simulated. */
public final class NotSimulatedException extends UnsupportedOperationException {

  NotSimulatedException(String operation) {
    super(
        "not supported in simulation: "
            + operation
            + UserCode.innermostLine(new Throwable().getStackTrace())
                .map(place -> " at " + place)
                .orElse("")
            + "; remove it, or run the test in real time");
  }
}
