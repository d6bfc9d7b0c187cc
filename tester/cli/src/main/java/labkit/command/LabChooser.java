package labkit.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.UsageException;

/** Chooses the lab that a target names, and the test class that the variables ask for. */
record LabChooser(List<Lab> labs, Variables variables) {

  private static final String DEFAULT_PLAYGROUND_LAB = "raft1";

  Lab defaultForPlayground() {
    return find(DEFAULT_PLAYGROUND_LAB)
        .or(() -> labsWithScripts().findFirst())
        .orElseThrow(() -> new UsageException("None of the labs here supports the playground"));
  }

  /** The lab, with the test class that handles the variable FOLDER or SCRIPT if either is set. */
  Lab withRequestedTestClass(Lab lab) {
    if (variables.get(LabRun.FOLDER_VARIABLE).isPresent()) {
      return lab.withFolderTestClass()
          .orElseThrow(() -> new UsageException(lab.name() + " does not support FOLDER"));
    }
    return variables.get("SCRIPT").isEmpty() ? lab : forScripts(lab);
  }

  private Stream<Lab> labsWithScripts() {
    return labs.stream().filter(lab -> !lab.isTorture() && lab.withScriptTestClass().isPresent());
  }

  /** A copy of the lab whose test class runs scripts; a usage error if there is no such class. */
  Lab forScripts(Lab lab) {
    String others = labsWithScripts().map(Lab::name).collect(Collectors.joining(", "));
    String hint = others.isEmpty() ? "" : "; try one of these labs: " + others;
    return lab.withScriptTestClass()
        .orElseThrow(() -> new UsageException(lab.name() + " does not support scripts" + hint));
  }

  Optional<Lab> find(String name) {
    return labs.stream().filter(lab -> lab.name().equals(name)).findFirst();
  }
}
