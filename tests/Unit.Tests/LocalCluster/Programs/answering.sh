#!/bin/sh
# Stands in for any program that is asked for its version.
cat "$0.answer"
