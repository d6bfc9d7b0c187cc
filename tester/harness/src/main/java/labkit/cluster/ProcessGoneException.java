package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import org.apiguardian.api.API;

/** Thrown when the other process of a remote call has exited, or the calling server crashed. */
@API(status = MAINTAINED)
public final class ProcessGoneException extends RuntimeException {

  public ProcessGoneException() {
    super("the process has ended");
  }
}
