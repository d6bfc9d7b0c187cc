package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import kvraft.rpc.Err;
import org.apiguardian.api.API;

/**
 * Counts the outcomes of clients' Puts.
 *
 * @param oks the Puts that were definitely executed, exactly once
 * @param maybes the Puts that were executed either once or not at all
 */
@API(status = MAINTAINED)
public record PutCounts(long oks, long maybes) {

  public static final PutCounts NONE = new PutCounts(0, 0);

  public PutCounts plus(PutCounts other) {
    return new PutCounts(oks + other.oks, maybes + other.maybes);
  }

  /** Adds one Put. Any result but OK counts as a maybe, so pass only OK or ErrMaybe. */
  public PutCounts plus(Err err) {
    return err == Err.OK ? new PutCounts(oks + 1, maybes) : new PutCounts(oks, maybes + 1);
  }
}
