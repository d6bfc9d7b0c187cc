package labkit.cluster.network;

/** The earlier name of {@code environment.OperationRecorder}, which custom labs may use. */
@Deprecated
public interface OperationRecorder {

  Running call(String label);

  @Deprecated
  interface Running {

    void done(String answer);

    void refused(String answer);
  }
}
