package labkit.cluster.attacks;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.function.IntConsumer;
import org.apiguardian.api.API;

/** The earlier name of {@code environment.CrashPoints}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public final class CrashPoints {

  private CrashPoints() {}

  @Deprecated
  public enum Moment {
    SAVED,
    ANSWERED,
    APPLIED
  }

  @Deprecated
  public interface Watch {

    boolean await(Duration timeout, IntConsumer action) throws InterruptedException;
  }
}
