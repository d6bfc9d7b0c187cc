package labkit.events;

import static org.apiguardian.api.API.Status.MAINTAINED;

import org.apiguardian.api.API;

/** The kind of damage that a violation can cause, or that a failure demonstrates. */
@API(status = MAINTAINED)
public enum Harm {
  /** Servers disagree, or a client gets a wrong answer. Progress may stop as well. */
  DATA,
  /**
   * Data is at risk if the server crashes now. Once it crashes and restarts, this becomes {@link
   * #DATA_OVER_RESTART}.
   */
  DATA_IN_CRASH,
  /** Like {@link #DATA}, but caused by a server losing unpersisted state in a restart. */
  DATA_OVER_RESTART,
  /** No leader, agreement or reply is possible while the violation lasts. */
  PROGRESS,
  /** Operations take too long. */
  TIME,
  /** Servers send too many messages or too many bytes. */
  MESSAGES,
  /** Servers store too much, or keep data that has moved elsewhere. */
  SPACE
}
