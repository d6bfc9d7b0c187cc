/**
 * Follows docs/own-lab.md as a teacher does, so that the page stays true. Read first {@link
 * ownlab.OwnLabTest}.
 */
package ownlab;
