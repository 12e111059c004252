# Compiler settings that every target of ours shares: standard, warnings, hardening, sanitizers, ccache, mold.
set(oldestCompiler_GNU 12)
set(oldestCompiler_Clang 16)
if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS "${oldestCompiler_${CMAKE_CXX_COMPILER_ID}}")
    message(FATAL_ERROR "${CMAKE_CXX_COMPILER} has version ${CMAKE_CXX_COMPILER_VERSION}, but GCC ${oldestCompiler_GNU}, Clang "
                        "${oldestCompiler_Clang} or later is required. Set CXX to such a compiler, and use a new build directory.")
endif()
if(NOT CMAKE_BUILD_TYPE)
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo or Debug" FORCE)
endif()
set(CMAKE_UNITY_BUILD ON CACHE BOOL "Compile source files in batches, which takes a third of the time")
set(CMAKE_UNITY_BUILD_BATCH_SIZE 72 CACHE STRING "Source files in one batch")
set(CMAKE_UNITY_BUILD_RELOCATABLE ON) # since CMake 4.0: batches name no absolute path, so the compiler cache serves every checkout
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and scanning would prevent unity builds
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_COMPILE_OPTIONS_PIE -fPIC) # as the libraries, or programs could not use their precompiled header
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g1")
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG -DQT_NO_DEBUG")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "${CMAKE_CXX_FLAGS_RELEASE} -g1")
include(CheckCXXCompilerFlag)
include(CheckLinkerFlag)
include(CheckPIESupported)
check_pie_supported()

# mdash_add_options_if_supported(COMPILE|LINK <options>…): for options that depend on the processor or the version of a tool.
function(mdash_add_options_if_supported stage)
    set(CMAKE_REQUIRED_FLAGS -Werror) # Clang only warns about an option that has no effect on the processor
    foreach(option IN LISTS ARGN)
        string(MAKE_C_IDENTIFIER "MDASH_HAS${option}" isSupported)
        if(stage STREQUAL "COMPILE")
            check_cxx_compiler_flag(${option} ${isSupported})
        else()
            check_linker_flag(CXX ${option} ${isSupported})
        endif()
        if(${isSupported})
            set_property(TARGET mdash_options APPEND PROPERTY INTERFACE_${stage}_OPTIONS ${option})
        endif()
    endforeach()
endfunction()

find_program(MDASH_CCACHE ccache)
if(MDASH_CCACHE)
    # Paths relative to the tree and tolerant of precompiled headers, so that a second checkout hits the same cache. So does a
    # preset that only adds -Werror. The paths that Qt defines for QFINDTESTDATA are ignored, so tests use sourcePath() instead.
    # Huge pages save the compiler about 5 % of its time.
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
        CCACHE_SLOPPINESS=locale,pch_defines,time_macros,include_file_mtime,include_file_ctime CCACHE_PCH_EXTSUM=1
        "CCACHE_IGNOREOPTIONS=-Werror -DQT_TESTCASE_*"
        GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=0x4000000:glibc.malloc.tcache_count=1000 ${MDASH_CCACHE})
endif()

add_library(mdash_options INTERFACE)
target_compile_options(mdash_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual
    -Wcast-align -Wnull-dereference -Wformat=2 -Wno-missing-field-initializers)
mdash_add_options_if_supported(COMPILE -fstack-protector-strong -fstack-clash-protection -fcf-protection -mbranch-protection=standard)
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    target_compile_options(mdash_options INTERFACE -fsigned-char) # so that parsers treat bytes above 127 alike on all processors
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(mdash_options INTERFACE -Wduplicated-cond -Wlogical-op -fpch-preprocess
        -Wno-maybe-uninitialized -Wno-null-dereference) # after inlining, it reports optionals and pointers that were checked
else()
    target_compile_options(mdash_options INTERFACE -Wno-unknown-warning-option -Wno-gnu-zero-variadic-macro-arguments # Qt's logging
        "SHELL:-Xclang -fno-pch-timestamp")
    # CMake also names the header's source, by an absolute path that would keep checkouts from sharing the cache.
    set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
    # Most code waits for the database or the network. Inlining only its smallest functions halves the optimiser's time.
    set(littleInlining "SHELL:-mllvm -inline-threshold=20" "SHELL:-mllvm -inlinehint-threshold=20")
    target_compile_options(mdash_options INTERFACE "$<$<NOT:$<OR:$<CONFIG:Debug>,$<BOOL:$<TARGET_PROPERTY:MDASH_HOT>>>>:${littleInlining}>")
endif()
target_compile_definitions(mdash_options INTERFACE QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS
    QT_DISABLE_DEPRECATED_BEFORE=0x060400 _GLIBCXX_ASSERTIONS
    QT_WARN_DEPRECATED_UP_TO=0x060400) # what later versions deprecate has no replacement in 6.4
mdash_add_options_if_supported(LINK -Wl,-z,relro,-z,now -Wl,--as-needed -fuse-ld=mold)
# Only the server reports its crashes, and needs its line tables for that.
target_link_options(mdash_options INTERFACE "$<$<AND:$<CONFIG:Release>,$<NOT:$<BOOL:$<TARGET_PROPERTY:MDASH_KEEPS_LINES>>>>:-Wl,-S>")
if(CMAKE_UNITY_BUILD) # several files in one: a name of one file's own is then seen by the next
    target_compile_options(mdash_options INTERFACE -Wno-shadow -Wshadow=local -Wno-subobject-linkage)
endif()
if(MDASH_SANITIZE)
    # Not null, alignment and vptr: they look at every member access, which makes builds half as long again, and what they find
    # ends with a signal anyway.
    target_compile_options(mdash_options INTERFACE -fsanitize=${MDASH_SANITIZE} -fno-sanitize=null,alignment,vptr -fno-omit-frame-pointer
        -fno-sanitize-recover=all)
    if(MDASH_SANITIZE MATCHES "thread")
        target_compile_options(mdash_options INTERFACE -Wno-tsan) # Asio uses fences, which the sanitizer does not follow
    endif()
    target_link_options(mdash_options INTERFACE -fsanitize=${MDASH_SANITIZE})
elseif(CMAKE_BUILD_TYPE MATCHES "^Rel")
    target_compile_definitions(mdash_options INTERFACE _FORTIFY_SOURCE=2)
endif()
