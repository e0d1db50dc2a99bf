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


class StandIn(ConanFile):
    package_type = "static-library"

    def package_info(self) -> None:
        if self.name == "asio":
            self.cpp_info.includedirs = ["/usr/include"]
            return
        library, package, target, module = NAMES[self.name]
        self.cpp_info.includedirs = []
        self.cpp_info.libdirs = []
        self.cpp_info.system_libs = [library]
        self.cpp_info.set_property("cmake_file_name", package)
        self.cpp_info.set_property("cmake_target_name", target)
        self.cpp_info.set_property("pkg_config_name", module)
