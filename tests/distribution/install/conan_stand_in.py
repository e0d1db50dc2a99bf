"""A Conan recipe that offers a system library under the names of ConanCenter's package."""

from conan import ConanFile

# Package: library, CMake package, CMake target, pkg-config module.
NAMES = {
    "openssl": ("crypto", "OpenSSL", "OpenSSL::Crypto", "libcrypto"),
    "zlib": ("z", "ZLIB", "ZLIB::ZLIB", "zlib"),
    "liburing": ("uring", "liburing", "liburing::liburing", "liburing"),
    "c-ares": ("cares", "c-ares", "c-ares::cares", "libcares"),
    "re2": ("re2", "re2", "re2::re2", "re2"),
}


def describe(info, library, target, module):
    info.includedirs = []
    info.libdirs = []
    info.system_libs = [library]
    info.set_property("cmake_target_name", target)
    info.set_property("pkg_config_name", module)


class StandIn(ConanFile):
    package_type = "static-library"

    def package_info(self) -> None:
        if self.name == "asio":
            self.cpp_info.includedirs = ["/usr/include"]
            return
        library, package, target, module = NAMES[self.name]
        self.cpp_info.set_property("cmake_file_name", package)
        if self.name != "openssl":
            describe(self.cpp_info, library, target, module)
            return
        describe(self.cpp_info.components["crypto"], library, target, module)
        describe(self.cpp_info.components["ssl"], "ssl", "OpenSSL::SSL", "libssl")
        self.cpp_info.components["ssl"].requires = ["crypto"]
