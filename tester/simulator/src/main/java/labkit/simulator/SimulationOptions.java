package labkit.simulator;

import java.util.Set;
import labkit.simulator.ScheduleParameters.FaultProfile;

/**
 * What a simulation does beyond what the tests ask for.
 *
 * @param faults that happen in any case
 * @param faultProfile how bad the conditions may become
 * @param allowed which choices may be adverse
 * @param recorder how much is recorded of the adverse choices
 * @param turns where threads may be preempted, if races are looked for
 */
public record SimulationOptions(
    Set<Fault> faults,
    FaultProfile faultProfile,
    AllowedChoices allowed,
    ChoiceRecorder recorder,
    Turns turns) {

  /** Where a thread may be preempted. */
  public enum Turns {
    USUAL,
    /** Also where it holds no lock and uses a variable that another thread has used. */
    LOST_WITHOUT_LOCK
  }

  /** The options of the course's tests. */
  public static final SimulationOptions DEFAULT = new SimulationOptions(Set.of());

  public SimulationOptions {
    faults = Set.copyOf(faults);
  }

  /** Allows all adverse choices of the seed, with the faults of the course's tests. */
  public SimulationOptions(Set<Fault> faults) {
    this(faults, FaultProfile.COURSE, AllowedChoices.ALL, ChoiceRecorder.NONE, Turns.USUAL);
  }

  /** The same with another fault profile. */
  public SimulationOptions in(FaultProfile other) {
    return new SimulationOptions(faults, other, allowed, recorder, turns);
  }

  /** The same, but only these choices may be adverse, and the recorder records them. */
  public SimulationOptions with(AllowedChoices others, ChoiceRecorder otherRecorder) {
    return new SimulationOptions(faults, faultProfile, others, otherRecorder, turns);
  }

  /** The same, but threads may be preempted elsewhere, too. */
  public SimulationOptions with(Turns others) {
    return new SimulationOptions(faults, faultProfile, allowed, recorder, others);
  }
}
