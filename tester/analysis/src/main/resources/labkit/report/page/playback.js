// Plays the run. Messages can take microseconds and timeouts take seconds, so no constant speed
// shows both. The clock slows down while a message is in flight, and speeds up in between.

/** Wall-clock durations at normal speed. */
const FLIGHT_MILLIS = 700;
const HEARTBEAT_MILLIS = 300;
const STEP_MILLIS = 650;

/** The speed when nothing is in flight, in virtual microseconds per millisecond. */
const IDLE_RATE = 400;

/** While playing: {frame, lastMillis, restMillis}. */
let playback = null;

function togglePlaying() {
  if (playback) return stopPlaying();
  if (stepPosition() >= finalStep()) goToStep(0);
  playback = { lastMillis: performance.now(), restMillis: 0 };
  playback.frame = requestAnimationFrame(playFrame);
  showPlaying();
}

function stopPlaying() {
  if (!playback) return;
  cancelAnimationFrame(playback.frame);
  playback = null;
  showPlaying();
  saveAddress();
}

function showPlaying() {
  element('play').textContent = playback ? 'Pause' : 'Play';
}

function playFrame(nowMillis) {
  const millis = clamp(nowMillis - playback.lastMillis, 0, 100) * Number(element('speed').value);
  playback.lastMillis = nowMillis;
  playback.frame = requestAnimationFrame(playFrame);
  playback.restMillis -= millis;
  if (playback.restMillis > 0) return;
  const next = Math.floor(stepPosition()) + 1;
  if (next > finalStep()) return stopPlaying();
  const micros = advanced(cursor.micros, millis);
  const { problem } = mainRun.cluster;
  const reached =
    micros < steps[next].atMicros ? { micros, event: Infinity } : momentOfStep(steps[next]);
  if (problem && !problemAt(cursor) && problemAt(reached)) return goToProblem();
  if (reached.event === Infinity) setCursor(micros);
  else {
    setCursor(reached.micros, reached.event, next);
    playback.restMillis = isScript() ? STEP_MILLIS : 0;
  }
  followCursor();
  drawIfDue();
}

/** The virtual time after this much wall-clock time. It never skips a departure. */
function advanced(micros, millis) {
  const rates = flightsAt(micros).map(({ index, startMicros, endMicros }) => {
    const duration = Math.max(endMicros - startMicros, usualFlightMicros);
    return duration / (isHeartbeat(index) ? HEARTBEAT_MILLIS : FLIGHT_MILLIS);
  });
  const wanted = micros + millis * Math.min(IDLE_RATE, ...rates);
  return rates.length > 0 ? wanted : Math.min(wanted, nextDepartureMicros(micros));
}
