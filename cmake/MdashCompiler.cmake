# Compiler settings that every target of ours shares: standard, warnings as errors, hardening, sanitizers, ccache, mold.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g1")
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG -DQT_NO_DEBUG")
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "${CMAKE_CXX_FLAGS_RELEASE} -g1")
include(CheckPIESupported)
check_pie_supported()

find_program(MDASH_CCACHE ccache)
if(MDASH_CCACHE)
    # Paths relative to the tree and tolerant of precompiled headers, so that a second checkout hits the same cache.
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
        CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime CCACHE_PCH_EXTSUM=1 ${MDASH_CCACHE})
endif()
find_program(MDASH_MOLD mold)

add_library(mdash_options INTERFACE)
target_compile_options(mdash_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual
    -Wcast-align -Wnull-dereference -Wformat=2 -Wno-missing-field-initializers -Werror
    -fstack-protector-strong -fstack-clash-protection -fcf-protection)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(mdash_options INTERFACE -Wduplicated-cond -Wlogical-op -fpch-preprocess)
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
    QT_DISABLE_DEPRECATED_BEFORE=0x060400 _GLIBCXX_ASSERTIONS)
target_link_options(mdash_options INTERFACE -Wl,-z,relro,-z,now,--as-needed)
if(MDASH_MOLD)
    target_link_options(mdash_options INTERFACE -fuse-ld=mold)
endif()
if(CMAKE_UNITY_BUILD) # several files in one: a name of one file's own is then seen by the next
    target_compile_options(mdash_options INTERFACE -Wno-shadow -Wshadow=local -Wno-subobject-linkage)
endif()
if(MDASH_SANITIZE)
    # Not null, alignment and vptr: they look at every member access, which makes builds half as long again, and what they find
    # ends with a signal anyway.
    target_compile_options(mdash_options INTERFACE -fsanitize=${MDASH_SANITIZE} -fno-sanitize=null,alignment,vptr -fno-omit-frame-pointer
        -fno-sanitize-recover=all -Wno-maybe-uninitialized -Wno-null-dereference)
    if(MDASH_SANITIZE MATCHES "thread")
        target_compile_options(mdash_options INTERFACE -Wno-tsan) # Asio uses fences, which the sanitizer does not follow
    endif()
    target_link_options(mdash_options INTERFACE -fsanitize=${MDASH_SANITIZE})
elseif(CMAKE_BUILD_TYPE MATCHES "^Rel")
    target_compile_definitions(mdash_options INTERFACE _FORTIFY_SOURCE=2)
endif()
