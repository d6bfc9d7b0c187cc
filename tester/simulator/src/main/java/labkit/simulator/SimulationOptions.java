package labkit.simulator;

import java.util.Set;
import labkit.simulator.choices.AllowedInjections;
import labkit.simulator.choices.Fault;
import labkit.simulator.choices.InjectionRecordingLevel;
import labkit.simulator.choices.ScheduleParameters.FaultProfile;

/**
 * The settings of a run, apart from its seed.
 *
 * @param faults the faults to inject regardless of the seed
 * @param faultProfile how harsh the seed's faults and delays may get
 * @param allowed which of the seed's faults and delays may happen; narrowed to simplify a failure
 * @param recordingLevel how much to record about each injected fault or delay
 * @param preemption where threads may be preempted when race detection is on
 */
public record SimulationOptions(
    Set<Fault> faults,
    FaultProfile faultProfile,
    AllowedInjections allowed,
    InjectionRecordingLevel recordingLevel,
    Preemption preemption) {

  public enum Preemption {
    /** Around synchronization: locks, volatile fields and java.util.concurrent calls. */
    STANDARD,
    /** Also before a thread that holds no lock accesses a variable that another thread has used. */
    BEFORE_UNLOCKED_ACCESS
  }

  /** The options for the labs' standard tests. */
  public static final SimulationOptions DEFAULT = new SimulationOptions(Set.of());

  public SimulationOptions {
    faults = Set.copyOf(faults);
  }

  public SimulationOptions(Set<Fault> faults) {
    this(
        faults,
        FaultProfile.COURSE,
        AllowedInjections.ALL,
        InjectionRecordingLevel.NONE,
        Preemption.STANDARD);
  }

  public SimulationOptions withProfile(FaultProfile newProfile) {
    return new SimulationOptions(faults, newProfile, allowed, recordingLevel, preemption);
  }

  public SimulationOptions with(AllowedInjections newAllowed, InjectionRecordingLevel newLevel) {
    return new SimulationOptions(faults, faultProfile, newAllowed, newLevel, preemption);
  }

  public SimulationOptions with(Preemption newPreemption) {
    return new SimulationOptions(faults, faultProfile, allowed, recordingLevel, newPreemption);
  }
}
