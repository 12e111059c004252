# The presets' toolchain file. Clang builds this project faster than GCC. Debian 12's unversioned clang++ is too old.
if(NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
    find_program(MDASH_CLANG NAMES clang++-16 clang++)
    if(MDASH_CLANG)
        set(CMAKE_CXX_COMPILER ${MDASH_CLANG})
    endif()
endif()
