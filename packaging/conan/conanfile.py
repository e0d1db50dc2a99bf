"""What `conan create` builds on the package, and runs: the C example."""

from pathlib import Path

from conan import ConanFile
from conan.tools.build import can_run
from conan.tools.cmake import CMake, cmake_layout


class Test(ConanFile):
    settings = "os", "arch", "compiler", "build_type"
    generators = "CMakeToolchain", "CMakeDeps"

    def requirements(self) -> None:
        self.requires(self.tested_reference_str)

    def layout(self) -> None:
        cmake_layout(self)

    def build(self) -> None:
        cmake = CMake(self)
        # With Conan's libraries, pkg-config could hide a missing one by finding the system's.
        from_conan = not self.dependencies["gossipod"].options.system_dependencies
        cmake.configure({"CMAKE_DISABLE_FIND_PACKAGE_PkgConfig": from_conan})
        cmake.build()

    def test(self) -> None:
        if can_run(self):
            program = Path(self.build_folder) / self.cpp.build.bindir / "member"
            self.run(f'"{program}" anna 127.0.0.1:0 </dev/null', env="conanrun")
