"""Prints what unattended-upgrades would install, a line NAME=VERSION each. Its own functions decide; this only leaves out the installation."""
import importlib.machinery
import importlib.util
import sys
import types

loader = importlib.machinery.SourceFileLoader("unattended", sys.argv[1])
unattended = importlib.util.module_from_spec(importlib.util.spec_from_loader(loader.name, loader))
sys.dont_write_bytecode = True
loader.exec_module(unattended)
unattended._ = lambda text: text

cache = unattended.UnattendedUpgradesCache(rootdir=None)
chosen = unattended.calculate_upgradable_pkgs(cache, types.SimpleNamespace(debug=False))
unattended.mark_pkgs_to_upgrade(cache, [package.name for package in chosen])
if unattended.check_changes_for_sanity(cache):
    for package in cache.get_changes():
        print(f"{package.name}={package.candidate.version}")
