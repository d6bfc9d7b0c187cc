package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/** The hooks at the start of each {@link ContractMethod}, and where it returns normally. */
public final class ContractHooks {

  /** Runs on the calling thread. Blocking or calling the solution would change the run. */
  public interface Observer {
    /** {@code index} is the method's int argument, and {@code argument} its other one, if any. */
    void onCall(ContractMethod method, int index, @Nullable Object argument);

    void onReturn(ContractMethod method, @Nullable Object result);
  }

  /** Null in a run that records nothing. */
  public static volatile @Nullable Observer observer;

  private ContractHooks() {}

  public static void onContractCall(int index, @Nullable Object argument, ContractMethod method) {
    Observer current = observer;
    if (current != null && Hooks.isActive()) {
      current.onCall(method, index, argument);
    }
  }

  public static void onContractReturn(@Nullable Object result, ContractMethod method) {
    if (method == ContractMethod.START) {
      Hooks.active().onStartReturned();
    }
    Observer current = observer;
    if (current != null && Hooks.isActive()) {
      current.onReturn(method, result);
    }
  }
}
