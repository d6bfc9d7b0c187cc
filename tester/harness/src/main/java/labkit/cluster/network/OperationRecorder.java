package labkit.cluster.network;

import static org.apiguardian.api.API.Status.MAINTAINED;

import org.apiguardian.api.API;

/** The earlier name of {@code environment.OperationRecorder}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public interface OperationRecorder {

  Running call(String label);

  @Deprecated
  interface Running {

    void done(String answer);

    void refused(String answer);
  }
}
