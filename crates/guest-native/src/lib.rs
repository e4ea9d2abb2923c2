//! Runs the JavaScript guest natively, on wasmi.
