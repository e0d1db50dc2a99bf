"""The Conan 2 recipe: `conan create .`

The package ships gossipod's own CMake files, so the target names match a regular installation.
A consumer needs the generators CMakeDeps and CMakeToolchain.
"""

import re
from pathlib import Path

from conan import ConanFile
from conan.tools.build import check_min_cppstd
from conan.tools.cmake import CMake, CMakeDeps, CMakeToolchain, cmake_layout
from conan.tools.files import copy
from conan.tools.gnu import PkgConfigDeps
from conan.tools.system.package_manager import Apt

PARTS = ("io_uring", "cares", "re2", "asio", "tls")


class Gossipod(ConanFile):
    name = "gossipod"
    description = "Cluster membership and failure detection (SWIM), compatible with memberlist"
    license = "MIT"
    topics = ("cluster", "membership", "failure-detection", "swim", "gossip")

    package_type = "library"
    settings = "os", "arch", "compiler", "build_type"
    options = {
        "shared": [True, False],
        "fPIC": [True, False],
        **{part: [True, False] for part in PARTS},
        "system_dependencies": [True, False],  # the distribution's libraries, not Conan's
    }
    default_options = {
        "shared": False,
        "fPIC": True,
        **dict.fromkeys(PARTS, True),
        "system_dependencies": False,
    }
    implements = ["auto_shared_fpic"]
    test_package_folder = "packaging/conan"
    exports = "include/gossipod/version.h"
    exports_sources = ("CMakeLists.txt", "LICENSE", "README.md", "CHANGELOG.md", "cmake/*",
                       "docs/Doxyfile.in", "include/*", "src/*")

    def set_version(self) -> None:
        header = Path(self.recipe_folder) / "include" / "gossipod" / "version.h"
        found = re.findall(r"^#define GOSSIPOD_VERSION_(?:MAJOR|MINOR|PATCH) (\d+)$",
                           header.read_text(encoding="utf-8"), re.M)
        self.version = ".".join(found)

    def validate(self) -> None:
        check_min_cppstd(self, 20)

    def layout(self) -> None:
        cmake_layout(self)

    def requirements(self) -> None:
        if self.options.system_dependencies:
            return
        self.requires("openssl/[>=3 <4]")
        self.requires("zlib/[>=1.2.11 <2]")
        if self.options.io_uring:
            self.requires("liburing/[>=2.3 <3]")
        if self.options.cares:
            self.requires("c-ares/[>=1.18 <2]")
        if self.options.re2:
            self.requires("re2/[>=20220601]")
        if self.options.asio:  # gossipod/asio.h includes it
            self.requires("asio/[>=1.22 <2]", transitive_headers=True)

    def system_requirements(self) -> None:
        if self.options.system_dependencies:
            packages = {"io_uring": "liburing-dev", "cares": "libc-ares-dev", "re2": "libre2-dev",
                        "asio": "libasio-dev", "tls": "libssl-dev"}
            Apt(self).install(["libssl-dev", "zlib1g-dev", "pkg-config",
                               *(packages[part] for part in PARTS if self.options.get_safe(part))])

    def generate(self) -> None:
        toolchain = CMakeToolchain(self)
        toolchain.cache_variables["GOSSIPOD_COMMAND"] = False
        toolchain.cache_variables["GOSSIPOD_EXAMPLES"] = False
        for part in PARTS:
            wanted = bool(self.options.get_safe(part))
            toolchain.cache_variables[f"GOSSIPOD_{part.upper()}"] = wanted
        if not self.options.system_dependencies:
            if self.options.asio:
                headers = self.dependencies["asio"].cpp_info.includedirs[0]
                toolchain.cache_variables["GOSSIPOD_ASIO_INCLUDE"] = headers
            CMakeDeps(self).generate()
            PkgConfigDeps(self).generate()
        toolchain.generate()

    def build(self) -> None:
        cmake = CMake(self)
        cmake.configure()
        cmake.build()

    def package(self) -> None:
        CMake(self).install()
        copy(self, "LICENSE", self.source_folder, str(Path(self.package_folder) / "licenses"))
        if not self.options.system_dependencies:
            copy(self, "conan_dependencies.cmake", str(Path(self.source_folder) / "cmake"),
                 str(Path(self.package_folder) / "lib/cmake/gossipod"))

    def package_info(self) -> None:
        self.cpp_info.libs = ["gossipod"]
        self.cpp_info.system_libs = ["m", "pthread"]
        self.cpp_info.set_property("cmake_find_mode", "none")
        self.cpp_info.builddirs = ["lib/cmake/gossipod"]
